echo "-l 'env notin (prod), app in (shop)'" > /root/selector.txt
