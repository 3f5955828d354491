echo dev > /root/granter.txt
