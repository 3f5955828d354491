kubectl run web --image=nginx:1.27 --command -- sleep 3600
