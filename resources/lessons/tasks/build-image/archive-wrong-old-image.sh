docker save -o /root/site-1.1.tar site:1.0
