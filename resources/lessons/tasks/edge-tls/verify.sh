. /opt/orrery/edge.sh
check 'Customers can verify the shop over HTTPS' trusted
check 'The certificate has its own key, and at most 90 days' limited
