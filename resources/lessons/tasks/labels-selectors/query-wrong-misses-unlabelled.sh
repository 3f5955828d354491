echo 'app=shop,env in (dev,staging)' > /root/selector.txt
