/** What the tests of the etcd playbooks share, and the smoke test. Each subpackage has one subject. */
package dev.rappel.e2e.etcd;
