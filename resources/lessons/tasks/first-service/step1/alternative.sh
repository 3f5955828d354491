kubectl patch pod reports -p '{"metadata":{"labels":{"team":"green"}}}'
