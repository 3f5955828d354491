echo ben > /root/reader.txt
echo eli > /root/granter.txt
