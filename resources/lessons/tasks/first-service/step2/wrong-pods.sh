kubectl expose deployment web --name=api --port=80
