kubectl get pods
# In the window: Send traffic to Service web.
. /opt/orrery/branches.sh
send_requests
