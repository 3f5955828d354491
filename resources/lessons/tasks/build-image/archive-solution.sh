docker save -o /root/site-1.1.tar localhost:5000/site:1.1
