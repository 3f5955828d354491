. /opt/orrery/assemble.sh
check 'node01 has the image nginx' saying 'The runtime lists no such image' prints nginx ssh node01 crictl images
