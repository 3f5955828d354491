export const usage = `orrery hosts a working model of a Kubernetes cluster.

Usage:
  orrery serve [flags]          start a lab and serve its window on 127.0.0.1 (orrery serve --help lists the flags)
  orrery connect [flags]        show a real cluster from your kubeconfig, read-only (orrery connect --help)
  orrery problems [LAB]         print what is broken in a lab or a real cluster, and why (orrery problems --help)
  orrery story [LAB]            print a running lab's last story as Markdown (orrery story --help)
  orrery mcp [LAB]              let your own AI assistant see a running lab (orrery mcp --help)
  orrery rehearse PATH…         find out what a rollout, drain or node failure does to manifests (--help)
  orrery replay FILE            open a rehearsal's replay file in the window
  orrery lab …                  manage stored labs and their checkpoints (orrery lab help)
  orrery addon …                list, enable and disable the add-ons of a lab (orrery addon help)
  orrery lesson COMMAND         list, create and test lessons, and export results
  orrery kubectl …              the terminal's kubectl; likewise etcdctl, systemctl, journalctl, crictl, ssh
  orrery --self-test            test Orrery on this computer, and print a report
  orrery version                print the version
`
