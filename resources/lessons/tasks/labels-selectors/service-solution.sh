# expose copies the Deployment's selector, app=shop,env=prod.
kubectl expose deployment shop --port=80
