kubectl create ingress docs --class=nginx --rule='docs.example/*=docs:8000'
