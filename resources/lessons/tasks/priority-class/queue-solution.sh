kubectl patch deployment reports -p '{"spec": {"template": {"spec": {"priorityClassName": "next-in-line"}}}}'
# The new pod stays Pending, and no pod of batch is touched.
sleep 15
