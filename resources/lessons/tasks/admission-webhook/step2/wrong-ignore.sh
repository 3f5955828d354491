kubectl patch validatingwebhookconfiguration screen -p 'webhooks: [{name: screen.example.com, failurePolicy: Ignore}]'
