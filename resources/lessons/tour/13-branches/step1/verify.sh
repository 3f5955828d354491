. /opt/orrery/branches.sh
# additions: first, because the solution's requests count for only ten seconds.
check 'Requests are reaching web' has_traffic
