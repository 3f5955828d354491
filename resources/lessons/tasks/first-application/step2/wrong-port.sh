kubectl expose deployment hello --port=8080
