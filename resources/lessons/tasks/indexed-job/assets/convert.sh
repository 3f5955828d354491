. /opt/orrery/lesson.sh

# convert CONDITIONS: a sentence ends by saying how a change reaches the Job.
convert() { conforms job/convert "($1)"' + ". Change the file, save it, and replace the Job"'; }

indexed() { convert '.spec | must(.completionMode == "Indexed"; "has completionMode: \(.completionMode)")'; }
two_at_a_time() { convert '.spec | must(.parallelism == 2; "has parallelism: \(.parallelism)")'; }
