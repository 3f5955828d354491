kubectl create job seed --image=redis:7 -- redis-cli -h store-0.store set schema 1
