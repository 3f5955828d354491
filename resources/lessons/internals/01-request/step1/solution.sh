kubectl run Bad_Name --image=nginx --as=jane 2>&1 | tee jane.txt
