"""Renders the Helm chart with the example's values."""
import yaml

from processes import ROOT, run

CHART = ROOT / 'deploy/helm/yike'
EXAMPLES = ROOT / 'deploy/kubernetes'
VALUES = EXAMPLES / 'values.yaml'
EVERY_PROVIDER = ROOT / 'deploy/tests/every-provider.yaml'
TEMPLATE = ['helm', 'template', 'yike', CHART, '--namespace', 'yike', '--kube-version', '1.34.0']
SERVICES = sorted(path.parts[-5] for path in ROOT.glob('*/src/main/resources/application.yaml'))


def parse(text):
    """The resources, with the items of a List in its place."""
    documents = yaml.load_all(text, getattr(yaml, 'CSafeLoader', yaml.SafeLoader))
    return [resource for document in documents if document for resource in document.get('items', [document])]


def render(*arguments, values=None):
    return parse(run(*TEMPLATE, '-f', VALUES, *arguments, '-f', '-', input=yaml.safe_dump(values or {})))


def of_kind(resources, kind):
    return {each['metadata']['name']: each for each in resources if each['kind'] == kind}


def pod_specs(resources, kind='Deployment'):
    """By the name of the service."""
    specs = [each['spec']['template']['spec'] for each in of_kind(resources, kind).values()]
    return {spec['containers'][0]['name']: spec for spec in specs}


def variables(spec):
    """Each variable's value, or its reference to a Secret."""
    return {
        each['name']: each['value'] if 'value' in each else each['valueFrom']['secretKeyRef']
        for each in spec['containers'][0]['env']
    }
