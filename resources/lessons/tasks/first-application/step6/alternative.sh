kubectl set image deployment/my-site-2 nginx=nginx:1.27
