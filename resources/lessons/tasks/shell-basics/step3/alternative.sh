kubectl logs orders > all.txt
grep -v INFO all.txt > errors.txt
