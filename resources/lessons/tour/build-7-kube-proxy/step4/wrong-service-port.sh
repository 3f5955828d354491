kubectl expose deployment web --name=outside --port=30080 --target-port=80
