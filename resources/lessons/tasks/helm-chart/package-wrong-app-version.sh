helm package greeter --app-version 1.0.0
