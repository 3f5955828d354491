echo staff > /root/reader.txt
