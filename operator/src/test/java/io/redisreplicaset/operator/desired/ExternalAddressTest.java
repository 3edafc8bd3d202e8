package io.redisreplicaset.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SpecYaml;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ExternalAddressTest {
    private static Optional<String> uri(String services, String ingress) {
        RedisReplicaSet set = SpecYaml.set("cache", "services: " + services);
        Service service = new KubernetesSerialization()
                .unmarshal(
                        "spec: {ports: [{nodePort: 30379}]}\nstatus: {loadBalancer: {ingress: [" + ingress + "]}}",
                        Service.class);
        Optional<ExternalAddress> address = ExternalAddress.of(set.getSpec().services(), service);
        return NodeSecret.password(ConnectionSecret.of(set, "p", Optional.empty(), address), "external-uri");
    }

    @Test
    void a_load_balancer_is_announced_once_it_has_an_address() {
        assertThat(uri("{type: LoadBalancer}", "")).isEmpty();
        assertThat(uri("{type: LoadBalancer}", "{hostname: lb.example}")).contains("redis://default:p@lb.example:6379");
        assertThat(uri("{type: LoadBalancer}", "{ip: 'fd00::1'}")).contains("redis://default:p@[fd00::1]:6379");
    }

    @Test
    void the_announced_host_takes_precedence_over_the_load_balancer_address() {
        assertThat(uri("{type: LoadBalancer, announcedHost: my.example}", "{ip: 10.0.0.1}"))
                .contains("redis://default:p@my.example:6379");
    }

    @Test
    void the_external_address_comes_from_the_service_that_accepts_writes() {
        assertThat(uri("{master: {type: LoadBalancer}}", "{ip: 10.0.0.1}")).contains("redis://default:p@10.0.0.1:6379");
        assertThat(uri("{allNodes: {type: LoadBalancer}}", "{ip: 10.0.0.1}"))
                .contains("redis://default:p@10.0.0.1:6379");
        assertThat(uri("{type: LoadBalancer, master: {type: ClusterIP}}", "{ip: 10.0.0.1}"))
                .isEmpty();
    }

    @Test
    void a_node_port_has_an_external_address_only_with_an_announced_host() {
        assertThat(uri("{type: NodePort}", "")).isEmpty();
        assertThat(uri("{type: NodePort, announcedHost: my.example}", ""))
                .contains("redis://default:p@my.example:30379");
    }
}
