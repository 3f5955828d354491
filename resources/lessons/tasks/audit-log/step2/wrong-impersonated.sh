echo dev > /root/reader.txt
echo ana > /root/granter.txt
