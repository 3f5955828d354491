kubectl get pods -l 'app=shop,env!=prod' > selector.txt
