# Adds revision 3 as a copy of revision 1.
helm -n site rollback web 1
