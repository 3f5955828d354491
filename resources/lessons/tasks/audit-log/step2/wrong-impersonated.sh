echo ana > /root/granter.txt
