. /opt/orrery/assemble.sh
check 'page.html holds the answer of nginx' grep -q 'Welcome to nginx' /root/page.html
