kubectl get pods
# In the window: Go back…, then Branch instead. A script cannot branch, so this one leaves the history that a branch has.
. /opt/orrery/branches.sh
forget_history
send_requests
