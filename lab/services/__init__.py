"""The catalogue of real services that lab/catalogue.py plays. lab/README.md says how to add one."""
from . import containers, files, jobs, mail, names, queues, tunnels, web

CATALOGUE = [*web.SERVICES, *names.SERVICES, *mail.SERVICES, *files.SERVICES, *queues.SERVICES, *tunnels.SERVICES,
             *containers.SERVICES, *jobs.SERVICES]
