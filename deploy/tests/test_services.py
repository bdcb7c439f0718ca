"""Runs the migration Jobs and the services as plain processes, with the variables and probes that the chart renders.

Only addresses and mount paths are replaced. The services run as a user who can write nothing but their /tmp.
"""
import base64
import http.server
import json
import os
import pwd
import re
import secrets
import shutil
import sys
import threading
import unittest
from pathlib import Path

from chart import EVERY_PROVIDER, SERVICES, of_kind, pod_specs, render, variables
from processes import ROOT, Servers, attempt, built_jar, free_port, is_listening, jdk_program, request, run

NOBODY = pwd.getpwnam('nobody')
# PostgreSQL refuses root.
ORDINARY_USER = {'user': NOBODY.pw_uid, 'group': NOBODY.pw_gid, 'extra_groups': []} if os.geteuid() == 0 else {}
DATABASES = [service.removesuffix('-service') for service in SERVICES if service != 'gateway']
PASSWORD = secrets.token_hex(16)


class UnavailableProvider(http.server.BaseHTTPRequestHandler):

    def do_GET(self):
        self.send_error(503)

    do_POST = do_HEAD = do_GET

    def log_message(self, *_):
        pass


class Cell(Servers):

    def __init__(self, resources):
        super().__init__()
        names = [f"{name}:{each['spec']['ports'][0]['port']}" for name, each in of_kind(resources, 'Service').items()]
        names += ['yike-postgresql-rw:5432', 'yike-rabbitmq:5672', 'yike-redis:6379', 'providers.test:80']
        self.ports = {name: free_port() for name in names}
        self.broker_metrics = free_port()

    def writable(self, name):
        folder = self.folder / name
        folder.mkdir(mode=0o700)
        if ORDINARY_USER:
            os.chown(folder, NOBODY.pw_uid, NOBODY.pw_gid)
        return folder

    def start_postgresql(self):
        data, port = self.writable('postgresql'), self.ports['yike-postgresql-rw:5432']
        run('initdb', '-D', data, '-U', 'postgres', '--encoding=UTF8', '--locale=C', '--no-sync',
            cwd=data, **ORDINARY_USER)
        run('openssl', 'req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', '/CN=test', '-keyout', 'server.key',
            '-out', 'server.crt', cwd=data, **ORDINARY_USER)
        (data / 'pg_hba.conf').write_text('local all postgres trust\nhostssl sameuser all all scram-sha-256\n')
        self.start('postgresql', ['postgres', '-D', data, '-h', '127.0.0.1', '-p', port, '-k', data, '-c', 'ssl=on'],
                   **ORDINARY_USER)
        psql = ['psql', '-h', data, '-p', port, '-U', 'postgres', '-v', 'ON_ERROR_STOP=1']
        self.wait_for('PostgreSQL', lambda: attempt(*psql, '-c', 'SELECT').returncode == 0)
        run(*psql, input=''.join(
            f"CREATE ROLE yike_{name} LOGIN PASSWORD '{PASSWORD}'; CREATE DATABASE yike_{name} OWNER yike_{name};"
            for name in DATABASES))

    def start_redis(self):
        port = self.ports['yike-redis:6379']
        self.start('redis', ['redis-server', '--bind', '127.0.0.1', '--port', port, '--requirepass', PASSWORD])

    def start_rabbitmq(self):
        home, port, mapper = self.writable('rabbitmq'), self.ports['yike-rabbitmq:5672'], free_port()
        (home / 'plugins').write_text('[rabbitmq_prometheus].')
        (home / 'rabbitmq.conf').write_text(
            f'listeners.tcp.1 = 127.0.0.1:{port}\ndefault_user = yike\ndefault_pass = {PASSWORD}\n'
            f'prometheus.tcp.ip = 127.0.0.1\nprometheus.tcp.port = {self.broker_metrics}\n')
        self.start('epmd', ['epmd', '-address', '127.0.0.1', '-port', mapper])
        self.wait_for('epmd', lambda: is_listening(mapper))
        self.start('rabbitmq', ['rabbitmq-server'], env={
            'PATH': os.environ['PATH'], 'HOME': str(home), 'LANG': 'C.UTF-8', 'ERL_EPMD_PORT': str(mapper),
            'RABBITMQ_NODENAME': 'yike@localhost', 'RABBITMQ_DIST_PORT': str(free_port()),
            'RABBITMQ_CONFIG_FILE': f'{home}/rabbitmq.conf', 'RABBITMQ_CONF_ENV_FILE': os.devnull,
            'RABBITMQ_ENABLED_PLUGINS_FILE': f'{home}/plugins', 'RABBITMQ_MNESIA_BASE': f'{home}/data',
            'RABBITMQ_LOG_BASE': f'{home}/log', 'RABBITMQ_LOGS': '-', 'RUNNING_UNDER_SYSTEMD': 'true',
            'RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS': '+sbwt none -kernel inet_dist_use_interface {127,0,0,1}',
        })
        self.wait_for('RabbitMQ', lambda: is_listening(port))

    def create_volumes(self, extract):
        for name in ['map', 'keys']:
            (self.folder / name).mkdir()
        shutil.copyfile(extract, self.folder / 'map/streets.osm.pbf')
        own, providers = (run('openssl', 'genpkey', '-algorithm', 'RSA') for _ in range(2))
        (self.folder / 'keys/private.pem').write_text(own)
        (self.folder / 'keys/public.pem').write_text(run('openssl', 'pkey', '-pubout', input=providers))

    @staticmethod
    def secret(reference):
        if reference['key'] == 'username':
            return reference['name'].replace('-database-', '_') if '-database-' in reference['name'] else 'yike'
        if reference['key'].endswith('NOTICE_SECRET'):
            return 'whsec_' + PASSWORD
        return {
            'YIKE_PUSH_PRIVATE_KEY': base64.urlsafe_b64encode(PASSWORD.encode()).decode().rstrip('='),
            'YIKE_STRIPE_KEY': 'sk_test_' + PASSWORD,
        }.get(reference['key'], PASSWORD)

    def start_pod(self, name, spec):
        container = spec['containers'][0]
        volumes = {each['mountPath']: self.folder / each['name'] for each in container['volumeMounts']}
        tmp = volumes['/tmp'] = self.writable(f'{name}-tmp')
        environment = {'SERVER_ADDRESS': '127.0.0.1', 'LANG': 'C.UTF-8'}
        for variable, value in variables(spec).items():
            if isinstance(value, dict):
                if value.get('optional') and variable != 'YIKE_REDIS_PASSWORD':
                    continue
                value = self.secret(value)
            for address, port in self.ports.items():
                value = value.replace(address, f'127.0.0.1:{port}')
            for path, folder in volumes.items():
                if value.startswith(path):
                    value = str(folder) + value.removeprefix(path)
                    break
            environment[variable] = value
        if 'YIKE_SMTP_HOST' in environment:
            environment.update(YIKE_SMTP_HOST='127.0.0.1', YIKE_SMTP_PORT=str(self.ports['providers.test:80']))
        if 'ports' in container:
            environment['YIKE_PORT'] = str(self.ports[f"yike-{container['name']}:{environment['YIKE_PORT']}"])

        jar = self.folder / f"{container['name']}.jar"
        if not jar.exists():
            shutil.copyfile(built_jar(container['name']), jar)
        options = re.search('JAVA_TOOL_OPTIONS="(.*)"', (ROOT / 'deploy/Dockerfile').read_text())[1].split()
        memory = container['resources']['limits']['memory'].removesuffix('i')
        self.start(name, [jdk_program('java'), *options, f'-XX:MaxRAM={memory}', '-XX:TieredStopAtLevel=1',
                          f'-Djava.io.tmpdir={tmp}', '-jar', jar], env=environment, **ORDINARY_USER)

    def request(self, service, *arguments):
        return request(self.ports[f'yike-{service}:8080'], *arguments)


class Services(unittest.TestCase):

    @classmethod
    def setUpClass(cls):
        extract = os.environ.get('YIKE_TEST_EXTRACT', '')
        if not Path(extract).is_file():
            raise AssertionError('set YIKE_TEST_EXTRACT to the absolute path of a small .osm.pbf file')
        resources = render('-f', EVERY_PROVIDER)
        cell = cls.cell = Cell(resources)
        cls.addClassCleanup(cell.close)
        providers = http.server.ThreadingHTTPServer(('127.0.0.1', cell.ports['providers.test:80']), UnavailableProvider)
        threading.Thread(target=providers.serve_forever, daemon=True).start()
        cls.addClassCleanup(providers.server_close)
        cell.create_volumes(extract)
        cell.start_postgresql()

        # The Jobs must need neither the broker nor Redis.
        for service, spec in pod_specs(resources, 'Job').items():
            print(f'migrating {service}', file=sys.stderr)
            cell.start_pod(f'{service}-migration', spec)
            if cell.finish(f'{service}-migration') != 0:
                raise AssertionError(cell.log(f'{service}-migration'))

        cell.start_redis()
        cell.start_rabbitmq()
        print('starting the services', file=sys.stderr)
        for service, spec in pod_specs(resources).items():
            cell.start_pod(service, spec)
        for service, spec in pod_specs(resources).items():
            for probe in ['startupProbe', 'readinessProbe', 'livenessProbe']:
                path = spec['containers'][0][probe]['httpGet']['path']
                cell.wait_for(f'the {probe} of {service}', lambda: cell.request(service, path)[0] == 200)

    def operator(self):
        basic = base64.b64encode(f'operator:{PASSWORD}'.encode()).decode()
        status, body = self.cell.request(
            'gateway', '/oauth2/token', 'grant_type=client_credentials', {'Authorization': f'Basic {basic}'})
        self.assertEqual(200, status, body)
        return {'Authorization': 'Bearer ' + json.loads(body)['access_token']}

    def get(self, path, headers=None):
        """Retries, because the first requests to a new JVM on a busy machine may time out."""
        return self.cell.wait_for(path, lambda: (
            response := self.cell.request('gateway', path, None, headers))[0] == 200 and response[1], seconds=120)

    def test_the_gateway_reaches_every_service(self):
        self.assertEqual('up', json.loads(self.get('/health'))['status'])

    def test_every_service_accepts_an_operators_token(self):
        operator = self.operator()
        for name in DATABASES:
            self.get(f'/v1/services/{name}-service/dead-letters', operator)

    def test_the_first_operator_gets_a_link(self):
        headers = {**self.operator(), 'Idempotency-Key': 'first-operator', 'Content-Type': 'application/json'}
        status, body = self.cell.request(
            'gateway', '/v1/invitations', '{"role": "operator", "firstOperator": true}', headers)
        self.assertEqual(201, status, body)
        self.assertIn('https://yike.example.org/', body)

    def test_the_map_has_streets(self):
        self.assertGreater(json.loads(self.get('/map/about.json'))['streets'], 0)

    def test_the_broker_exports_the_metrics_of_the_alerts(self):
        watched = set(re.findall(r'rabbitmq_\w+', (ROOT / 'deploy/prometheus/alerts.yaml').read_text()))
        paths = ['/metrics', '/metrics/detailed?family=queue_coarse_metrics&family=queue_consumer_count']

        def exported():
            text = ''.join(request(self.cell.broker_metrics, path)[1] for path in paths)
            return 'queue="yike.events.order-service.dlq"' in text and set(re.findall(r'(?m)^\w+', text))

        self.assertEqual(set(), watched - self.cell.wait_for('the metrics of the queues', exported, seconds=120))
