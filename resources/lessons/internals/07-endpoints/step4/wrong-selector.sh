kubectl patch service legacy -p '{"spec":{"selector":{"app":"web"}}}'
