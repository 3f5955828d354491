kubectl expose deployment api --port=8080
