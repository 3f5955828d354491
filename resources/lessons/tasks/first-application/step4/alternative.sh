kubectl set image deploy/my-site-2 '*=nginx:1.277'
