echo ben > /root/reader.txt
