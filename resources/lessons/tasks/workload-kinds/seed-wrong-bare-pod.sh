kubectl run seed --image=redis:7 --restart=OnFailure --command -- redis-cli -h store-0.store set schema 1
