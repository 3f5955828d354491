. /opt/orrery/assemble.sh
check 'page.html holds the answer of nginx' grep -q nginx /root/page.html
