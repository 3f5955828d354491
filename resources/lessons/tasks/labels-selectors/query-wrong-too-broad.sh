echo 'env!=prod' > /root/selector.txt
