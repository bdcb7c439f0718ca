"""Builds the last stage of deploy/Dockerfile with buildah, and runs the gateway in it.

No registry is used. A minimal Debian with a Java runtime stands in for the base image, and the checkout's jar for the
build stage. The test needs root.
"""
import json
import os
import re
import unittest

from processes import ROOT, Servers, attempt, built_jar, free_port, jdk_program, request, run

DOCKERFILE = ROOT / 'deploy/Dockerfile'


class Image(unittest.TestCase):

    @classmethod
    def setUpClass(cls):
        if os.geteuid() != 0:
            raise AssertionError('debootstrap and buildah need root')
        servers = cls.servers = Servers()
        cls.addClassCleanup(servers.close)
        folder = servers.folder
        buildah = cls.buildah = ['buildah', '--storage-driver=vfs', f'--root={folder}/store', f'--runroot={folder}/run']

        base = run(*buildah, 'from', 'scratch').strip()
        files = run(*buildah, 'mount', base).strip()
        run('debootstrap', '--variant=minbase', 'bookworm', files)
        modules = 'java.se,jdk.charsets,jdk.localedata,jdk.management,jdk.naming.dns,jdk.net,jdk.unsupported,jdk.zipfs'
        run(jdk_program('jlink'), '--add-modules', modules, '--output', f'{files}/opt/java')
        run(*buildah, 'config', '--env', 'PATH=/opt/java/bin:/usr/sbin:/usr/bin:/sbin:/bin', base)
        run(*buildah, 'commit', '--rm', base, 'stand-in')

        run(jdk_program('java'), '-Djarmode=tools', '-jar', built_jar('gateway'), 'extract', '--layers', '--launcher',
            '--destination', folder / 'build/layers')
        last_stage = re.split(r'(?m)^FROM .*\n', DOCKERFILE.read_text())[-1]
        (folder / 'Dockerfile').write_text('FROM localhost/stand-in\n' + last_stage)
        run(*buildah, 'bud', '--pull-never', '--isolation=chroot', f'--build-context=build={folder}/build',
            '--file', folder / 'Dockerfile', '--tag', 'gateway', ROOT)
        cls.config = json.loads(run(*buildah, 'inspect', '--type=image', 'gateway'))['OCIv1']['config']
        cls.container = run(*buildah, 'from', '--pull-never', 'gateway').strip()

    def inside(self, variables, *command):
        options = [f'--env={name}={value}' for name, value in variables.items()]
        return [*self.buildah, 'run', '--isolation=chroot', *options, self.container, '--', *command]

    def test_the_user_is_numeric_and_cannot_change_the_program(self):
        self.assertEqual('10001:10001', self.config['User'])
        self.assertEqual('10001\n', run(*self.inside({}, 'id', '-u')))
        self.assertEqual('', run(*self.inside({}, 'find', '/app', '-writable')))

    def test_the_entry_point_starts_and_the_health_check_notices(self):
        port, unused = free_port(), free_port()
        variables = {'YIKE_PORT': port, 'SERVER_ADDRESS': '127.0.0.1', 'YIKE_REDIS_URL': f'redis://127.0.0.1:{unused}'}
        variables['YIKE_JWK_SET_URI'] = f'http://127.0.0.1:{unused}'
        addresses = (ROOT / 'gateway/src/main/resources/application.yaml').read_text()
        variables |= dict.fromkeys(re.findall(r'YIKE_\w+_SERVICE_URIS', addresses), f'http://127.0.0.1:{unused}')
        health_check = self.inside(variables, '/bin/sh', '/app/healthy.sh')
        self.assertNotEqual(0, attempt(*health_check).returncode)

        self.servers.start('gateway', self.inside(variables, *self.config['Entrypoint']))
        self.servers.wait_for('the gateway', lambda: request(port, '/actuator/health/readiness')[0] == 200)

        run(*health_check)
        self.assertEqual(200, request(port, '/docs')[0])
